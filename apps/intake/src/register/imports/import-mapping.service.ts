import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, problemValidationPipe, readJson } from '@safeguard/platform';
import type { Job, SourceReading } from '../jobs/job.js';
import { ImportMappingDto } from './import-mapping.dto.js';
import type { MappingQuery, SavedMappingView } from './import-mapping.dto.js';
import type { ImportMapping } from './import-mapping.js';
import { ImportSource } from './import-source.entity.js';
import { numberingSystems } from './import.queries.js';
import { DEFAULT_SOURCE } from './row-keys.js';
import { SavedMapping } from './saved-mapping.entity.js';
import { unnumberedSystemOf } from './skipped-rows.js';

const MAX_SAVED = 100;

/** Parses the mapping from the query, because the body of an upload is the file. It is validated like a body. */
async function mappingIn(json: string): Promise<ImportMapping> {
  try {
    const checked = await problemValidationPipe().transform(readJson(Buffer.from(json)), { type: 'body', metatype: ImportMappingDto });
    return JSON.parse(JSON.stringify(checked)) as ImportMapping;
  } catch (error) {
    const errors = error instanceof FieldProblems ? error.errors : [{ pointer: '#', rule: 'json', detail: 'must be a JSON object' }];
    throw new FieldProblems(errors.map((each) => ({ ...each, pointer: `?mapping${each.pointer.slice(1)}` })));
  }
}

/** The column mappings that an authority has saved for its files, and how each of its sources was last read. */
@Injectable()
export class ImportMappingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async list(caller: Caller): Promise<SavedMappingView[]> {
    const saved = await this.transactions.run(caller, (tx) => tx.getRepository(SavedMapping).find({ order: { name: 'ASC' } }));
    return saved.map(({ name, mapping }) => ({ name, mapping }));
  }

  /** The sources that the authority's cases came from. */
  async sources(caller: Caller): Promise<string[]> {
    const systems = await this.transactions.run(caller, (tx) => numberingSystems(tx, caller.organisation));
    const prefix = unnumberedSystemOf('');
    return [...new Set(systems.map((system) => (system.startsWith(prefix) ? system.slice(prefix.length) : system)))].sort();
  }

  save(caller: Caller, name: string, mapping: ImportMapping): Promise<SavedMappingView> {
    return this.transactions.answer(caller, async (tx) => {
      const mappings = tx.getRepository(SavedMapping);
      await mappings
        .createQueryBuilder()
        .insert()
        .values({ organisation: caller.organisation, name, mapping, savedAt: this.clock.now() })
        .orUpdate(['mapping', 'saved_at'], ['organisation', 'name'])
        .execute();
      if ((await mappings.count()) > MAX_SAVED)
        throw invalidField(':name', 'size', `at most ${String(MAX_SAVED)} mappings are saved: delete one first`);
      return { name, mapping };
    });
  }

  async delete(caller: Caller, name: string): Promise<void> {
    await this.transactions.answer(caller, async (tx) => {
      await tx.getRepository(SavedMapping).delete({ organisation: caller.organisation, name });
      await tx
        .getRepository(ImportSource)
        .update({ organisation: caller.organisation, source: name }, { reading: () => `reading - 'mapping'` });
      return {};
    });
  }

  /**
   * Returns how the source's last file was read, and the mapping to use for a file sent without a mapping. That is the mapping saved under
   * the source's name, or else the last mapping given. Unrelated files share the default source, so that source has such a mapping only in
   * an update.
   */
  lastReading(caller: Caller, source: string, isUpdate = false): Promise<SourceReading & { readonly usual: ImportMapping }> {
    const { organisation } = caller;
    return this.transactions.run(caller, async (tx) => {
      const last: SourceReading = (await tx.getRepository(ImportSource).findOneBy({ organisation, source }))?.reading ?? {};
      if (source === DEFAULT_SOURCE && !isUpdate) return { ...last, usual: {} };
      const saved = await tx.getRepository(SavedMapping).findOneBy({ organisation, name: source });
      return { ...last, usual: saved?.mapping ?? last.mapping ?? {} };
    });
  }

  /** Remembers how a job's file was read. Called when the job is applied, so that a trial preview changes nothing. */
  async keepReading(tx: Tx, { organisation, options: { source, reading } }: Job): Promise<void> {
    if (reading !== undefined)
      await tx
        .getRepository(ImportSource)
        .createQueryBuilder()
        .insert()
        .values({ organisation, source, reading })
        .orUpdate(['reading'], ['organisation', 'source'])
        .execute();
  }

  /** Returns the mapping that a request asks for, if any. Throws 422 `invalid-fields`. */
  async chosen(caller: Caller, { mapping, savedMapping: name }: MappingQuery): Promise<ImportMapping | undefined> {
    const given = mapping === undefined ? undefined : await mappingIn(mapping);
    if (name === undefined) return given;
    const saved = await this.transactions.run(caller, (tx) =>
      tx.getRepository(SavedMapping).findOneBy({ organisation: caller.organisation, name }),
    );
    if (saved === null) throw invalidField('?savedMapping', 'not-found', 'is not the name of a saved mapping');
    return { ...saved.mapping, ...given };
  }
}
