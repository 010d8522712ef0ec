/** How returns of one kind ended, as far as their persons let it be counted. */
export interface Lesson {
  readonly returnBasis: string;
  readonly destinationCountry: string;
  readonly outcome: string;
  readonly atLeast: number;
}
