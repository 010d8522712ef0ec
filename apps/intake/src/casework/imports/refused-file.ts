/** A file that cannot be read as what it claims to be: nothing of it is kept. `row` where the mistake has one. */
export class RefusedFile extends Error {
  override readonly name = 'RefusedFile';
  constructor(
    readonly rule: string,
    readonly detail: string,
    readonly row?: number,
    options?: ErrorOptions,
  ) {
    super(`${rule}: ${detail}`, options);
  }
}
