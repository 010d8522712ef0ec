/** Types for the package, which ships none. */
declare module 'html-encoding-sniffer' {
  export default function sniffEncoding(bytes: Uint8Array, options: { defaultEncoding: string }): string;
}
