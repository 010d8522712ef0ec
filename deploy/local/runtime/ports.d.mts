export function claimPort(wanted?: number): Promise<number>;
export function claimThisPort(port: number): Promise<number>;
export function releasePort(port: number): void;
