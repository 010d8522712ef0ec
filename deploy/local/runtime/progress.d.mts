export function say(text?: string): void;
export function paint(code: number, text: string): string;
export function step<T>(title: string, work: () => Promise<T>): Promise<T>;
