/** `albanian.plugin.ts` generates this module at build time. */
declare module 'virtual:albanian' {
  const words: Readonly<Record<'region' | 'language', string>> & { readonly dateWords: Readonly<Record<string, string>> } & Readonly<
      Record<'spans' | 'ahead', Readonly<Record<string, readonly string[]>>>
    >;
  export default words;
}
