import { RegionNote } from './country-data/country-event/region-note.entity.js';
import { RegionNoteRetraction } from './country-data/country-event/region-note-retraction.entity.js';
import { FeedResponse } from './country-data/feed/feed-response.entity.js';
import { FeedState } from './country-data/feed/feed-state.entity.js';
import { AddedPublisher } from './country-data/publisher/added-publisher.entity.js';
import { PublisherUpload } from './country-data/publisher/publisher-upload.entity.js';
import { EditionExtensionEntity } from './analysis/readiness/edition-extension.entity.js';
import { CountryReport } from './information/report/report.entity.js';

/** Every entity of this service. `entities.spec.ts` compares them with the schema. */
export const ENTITIES = [
  AddedPublisher,
  CountryReport,
  FeedResponse,
  FeedState,
  EditionExtensionEntity,
  PublisherUpload,
  RegionNote,
  RegionNoteRetraction,
];
