import GithubSlugger from 'github-slugger';
import { marked } from 'marked';
import type { Token, Tokens } from 'marked';

/** A Markdown table. Cells may hold any text, including `|` and line breaks. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replaceAll(/\s+/g, ' ')).join(' | ')} |`;
  return [head, head.map(() => '---'), ...rows].map(line).join('\n');
}

function tokensOf(markdown: string): Token[] {
  const tokens: Token[] = [];
  void marked.walkTokens(marked.lexer(markdown), (token) => void tokens.push(token));
  return tokens;
}

/** The targets of all links and images, except those with a scheme such as `https:`. */
export const localLinksOf = (markdown: string): string[] =>
  tokensOf(markdown)
    .filter((token): token is Tokens.Link | Tokens.Image => token.type === 'link' || token.type === 'image')
    .map(({ href }) => href)
    .filter((href) => !/^[a-z]+:/.test(href));

/** The anchors that GitHub gives the headings. */
export function anchorsOf(markdown: string): string[] {
  const slugger = new GithubSlugger();
  return tokensOf(markdown)
    .filter((token): token is Tokens.Heading => token.type === 'heading')
    .map(({ text }) => slugger.slug(text));
}

export const shellBlocksOf = (markdown: string): string[] => blocksOf(markdown, 'sh');

export const blocksOf = (markdown: string, language: string): string[] =>
  tokensOf(markdown)
    .filter((token): token is Tokens.Code => token.type === 'code' && token.lang === language)
    .map(({ text }) => text);
