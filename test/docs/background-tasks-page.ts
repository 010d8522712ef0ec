import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { table } from './markdown.js';
import { filesIn } from './repository-files.js';

/** Alerts cut a task's id after 40 characters. */
const ID = /^[a-z][a-z -]{0,39}$/;

function nodesOf(root: ts.Node): ts.Node[] {
  const nodes = [root];
  for (const node of nodes) node.forEachChild((child) => void nodes.push(child));
  return nodes;
}

/** Returns the first duration in the expression, or else the setting that it names. */
function intervalIn(expression: ts.Node | undefined): string | undefined {
  const [, amount, unit, setting] = /'(\d+)([smh])'|\b([A-Z]+_[A-Z_]+)\b(?!.*'\d)/.exec(expression?.getText() ?? '') ?? [];
  if (amount !== undefined) return `${amount} ${unit === 'm' ? 'min' : String(unit)}`;
  return setting === undefined ? undefined : `\`${setting}\``;
}

/** Returns one row per task that the file declares. A task without an interval uses its worker's interval. */
function tasksIn(file: string): string[][] {
  const text = readFileSync(file, 'utf8');
  if (!/extends DueTasks|: DueTask\b/.test(text)) return [];
  return nodesOf(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true))
    .filter(ts.isObjectLiteralExpression)
    .filter(({ properties }) => properties.some(({ name }) => name?.getText() === 'run'))
    .map((task) => {
      const [id, every, description] = ['id', 'every', 'description'].map(
        (field) => task.properties.filter(ts.isPropertyAssignment).find(({ name }) => name.getText() === field)?.initializer,
      );
      const interval = intervalIn(every ?? ts.findAncestor(task, ts.isCallExpression)?.arguments[0]);
      const isLiteral = (node?: ts.Node): node is ts.StringLiteral => node !== undefined && ts.isStringLiteral(node);
      if (!isLiteral(id) || !ID.test(id.text) || !isLiteral(description) || interval === undefined)
        throw new Error(`${file}: give each task an id like ${String(ID)}, an interval like '1m' and a description, as literals`);
      return [`\`${id.text}\``, interval, description.text];
    });
}

function tasksUnder(folder: string): string {
  const rows = filesIn([folder], /\/src\/.*(?<!\.spec)\.ts$/).flatMap(tasksIn);
  if (new Set(rows.map(([id]) => id)).size < rows.length) throw new Error(`${folder}: two tasks have the same id`);
  return table(['Task', 'Interval', 'Purpose'], rows.sort());
}

export function backgroundTasksPage(): string {
  const services = filesIn(['apps'], /^apps\/[^/]+\/src\/main\.ts$/).map((file) => file.split('/')[1] ?? '');
  return `# Background tasks

\`npm run reference\` generates this page from the tasks' declarations. Every replica runs its service's tasks, and a restarted service catches up. The interval is the pause once nothing is left to do; some are [settings](settings.md). After a minute without requests or messages, a service rests: most tasks then run only every 30 seconds, or when a case's deadline falls due.

The task's name appears as \`task\` in the log and in \`due_work_failures_total\`. The alert for stalled work (AL-43) writes it with hyphens.

## Shared by several services

${tasksUnder('libs')}

${services.map((service) => `## ${service}\n\n${tasksUnder(`apps/${service}/src`)}`).join('\n\n')}
`;
}
