export function storeCopies(system: { readonly pools: object }, caseRef: string, total: number): Promise<void>;
