/** Returns the locale in which a language's dates are written. English dates put the day before the month, as in Europe. */
export const dateLocaleOf = (language: string): string => (language === 'en' ? 'en-GB' : language);
