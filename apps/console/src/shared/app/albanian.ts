import words from 'virtual:albanian';

const LOCALE = 'sq';

/** Wraps a constructor so that `make` builds its Albanian instances. Other locales work as before, including calls without `new`. */
const withAlbanian = <C extends new (...args: never[]) => object>(
  constructor: C,
  make: (...args: ConstructorParameters<C>) => InstanceType<C>,
): C =>
  new Proxy(constructor, {
    construct: (target, args: ConstructorParameters<C>, made) =>
      (args as readonly unknown[])[0] === LOCALE ? make(...args) : (Reflect.construct(target, args, made) as object),
  });

/** Replaces one method of a browser formatter. */
const withMethod = <F extends object>(
  formatter: F,
  name: 'format' | 'formatRange' | 'of',
  method: (...args: never[]) => string | undefined,
): F => Object.defineProperty(formatter, name, { value: method });

const pluralise = ([one, several]: readonly string[] = [], count: number, digits: string): string =>
  (count === 1 ? one : several)?.replace('#', digits) ?? digits;

/** Adds the Albanian locale data that a browser lacks: country and language names, dates and numbers. */
export function polyfillAlbanian(): void {
  const { DateTimeFormat, DisplayNames, NumberFormat, RelativeTimeFormat } = Intl;
  Object.assign(Intl, {
    DateTimeFormat: withAlbanian(DateTimeFormat, (_, options) => {
      const english = new DateTimeFormat('en-GB', options);
      const translateParts = (parts: readonly { readonly value: string }[]): string =>
        parts.map(({ value }) => words.dateWords[value] ?? value).join('');
      const ranging = withMethod(english, 'formatRange', (from: Date, to: Date) => translateParts(english.formatRangeToParts(from, to)));
      return withMethod(ranging, 'format', (at?: Date | number) => translateParts(english.formatToParts(at)));
    }),
    DisplayNames: withAlbanian(DisplayNames, (_, options) => {
      const english = new DisplayNames('en', options);
      const names = options.type === 'region' || options.type === 'language' ? words[options.type].split('|') : [];
      return withMethod(new DisplayNames('en', options), 'of', (code: string) => {
        const name = names[parseInt(code, 36) - parseInt('aa', 36)];
        return name === undefined || name === '' ? english.of(code) : name;
      });
    }),
    // French formats numbers in the same way as Albanian.
    NumberFormat: withAlbanian(NumberFormat, (_, options) => {
      if (options?.style !== 'unit') return new NumberFormat('fr', options);
      const numbers = new NumberFormat('fr');
      return withMethod(new NumberFormat('fr'), 'format', (count: number) =>
        pluralise(words.spans[options.unit ?? ''], count, numbers.format(count)),
      );
    }),
    RelativeTimeFormat: withAlbanian(RelativeTimeFormat, (_, options) =>
      withMethod(new RelativeTimeFormat('en', options), 'format', (count: number, unit: string) =>
        pluralise(words.ahead[unit], count, String(count)),
      ),
    ),
  });
}
