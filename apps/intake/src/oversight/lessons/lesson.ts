/** The outcome count for one kind of return. It includes only persons who consented to being counted. */
export interface Lesson {
  readonly returnBasis: string;
  readonly destinationCountry: string;
  readonly outcome: string;
  readonly atLeast: number;
}
