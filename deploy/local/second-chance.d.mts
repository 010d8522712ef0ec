export function mayRunAgain(
  failing: readonly { name: string; assertionResults: readonly { status: string; fullName: string }[] }[],
): boolean;
