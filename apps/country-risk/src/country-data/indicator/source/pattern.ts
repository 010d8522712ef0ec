const compiled = new Map<string, RegExp>();

/** Compiles a source description's pattern once, because every row uses the same few patterns. */
export function patternOf(text: string): RegExp {
  let pattern = compiled.get(text);
  if (pattern === undefined) compiled.set(text, (pattern = new RegExp(text, 'u')));
  return pattern;
}
