import { Injectable } from '@nestjs/common';
import { invalidField, Problem } from '@safeguard/platform';
import type { DestinationRules } from '../../rulebook/rulebook-content.js';
import { disagreements, loadSources } from './source/load-sources.js';
import type { Sources } from './source/load-sources.js';
import type { RegionNames } from './source/places.js';
import { regionNames } from './source/region-names.loader.js';
import type { SourceDescription } from './source/source-description.js';

/** Provides the source description of each publisher whose files can be read (apps/country-risk/sources). */
@Injectable()
export class SourcesService {
  /** Loaded once at startup, so an invalid description stops the service from starting. */
  private readonly sources: Sources = loadSources();
  readonly regions: RegionNames = regionNames();

  get codes(): Sources['codes'] {
    return this.sources.codes;
  }

  list(): readonly SourceDescription[] {
    return [...this.sources.byName.values()];
  }

  /** Returns the description with this name, or throws a field problem. */
  known(name: string): SourceDescription {
    const source = this.sources.byName.get(name);
    if (source !== undefined) return source;
    const names = [...this.sources.byName.keys()].join(', ');
    throw invalidField('#/source', 'source', `must be one of ${names}`);
  }

  /** Returns the description with this name, if its indicators agree with the rulebook in force. */
  get(name: string, rules: DestinationRules): SourceDescription {
    const source = this.known(name);
    const [first] = disagreements(source, rules);
    if (first !== undefined)
      throw new Problem('import-outdated', 409, `The description of ${name} does not fit the rulebook in force: ${first}.`);
    return source;
  }
}
