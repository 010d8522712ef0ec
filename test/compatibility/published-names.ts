/** The names that programs rely on, read from a checkout of this or an earlier release. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export type Names = Record<'routes' | 'fields' | 'problems' | 'settings' | 'commands' | 'options' | 'messages', string[]>;

const filesIn = (folder: string, pattern: RegExp): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => pattern.test(name))
    .map((name) => readFileSync(join(folder, name), 'utf8'));
const matches = (text: string, pattern: RegExp): string[] => [...new Set([...text.matchAll(pattern)].map(([, name]) => name!))].sort();
const withoutParameterNames = (path: string): string => path.replaceAll(/\{\w+\}/g, '{}');

/** Everything that the product offers. */
export function offeredNames(root: string): Names {
  const read = (file: string) => readFileSync(join(root, file), 'utf8');
  const [fields, problems] = [new Set<string>(), new Set<string>()];
  const api = JSON.parse(read('docs/openapi.json'), (key, value) => {
    if (key === 'properties') for (const name of Object.keys(value)) fields.add(name);
    if (key === 'parameters' && Array.isArray(value)) for (const { name } of value) fields.add(name);
    if (key === 'x-problems') for (const name of value) problems.add(name);
    return value;
  });
  const commands = ['apps', 'libs'].flatMap((folder) => filesIn(join(root, folder), /\.command\.ts$/)).join('\n');
  return {
    routes: Object.entries<object>(api.paths).flatMap(([path, methods]) =>
      Object.keys(methods).map((method) => `${method.toUpperCase()} ${withoutParameterNames(path)}`),
    ),
    fields: [...fields].sort(),
    problems: [...problems].sort(),
    settings: matches(read('docs/reference/generated/settings.md'), /^\| `([A-Z][A-Z0-9_]+)`/gm),
    commands: [...matches(commands, /\.command\(\s*'([a-z-]+)/g), ...Object.keys(JSON.parse(read('package.json')).scripts)],
    options: matches(commands, /(--[a-z][a-z-]+)/g),
    messages: matches(read('docs/asyncapi.json'), /"address": "([\w.-]+)"/g),
  };
}

/** Returns the published names that the user manual shows as code. A route counts if the manual shows its end, as in `…/tasks/{taskId}`. */
export function documentedNames(root: string): Names {
  const pages = filesIn(join(root, 'docs'), /^(?!decisions|development).*\.md$/).join('\n');
  const code = withoutParameterNames(matches(pages, /(```[^]*?```|`[^`\n]+`)/g).join('\n'));
  const words = new Set([...matches(code, /([\w-]+)/g), ...matches(code, /([\w.-]+)/g)]);
  const paths = matches(code, /((?:\/[\w{}.-]+)+)/g);
  const { routes, ...others } = offeredNames(root);
  return {
    routes: routes.filter((route) => paths.some((path) => route.endsWith(path))),
    ...Object.fromEntries(Object.entries(others).map(([kind, names]) => [kind, names.filter((name) => words.has(name))])),
  } as Names;
}
