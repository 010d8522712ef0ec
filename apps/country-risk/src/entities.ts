import { RegionNote } from './country-event/region-note.entity.js';
import { RegionNoteRetraction } from './country-event/region-note-retraction.entity.js';
import { FeedResponse } from './feed/feed-response.entity.js';
import { FeedState } from './feed/feed-state.entity.js';
import { AddedPublisher } from './publisher/added-publisher.entity.js';
import { PublisherUpload } from './publisher/publisher-upload.entity.js';
import { EditionExtensionEntity } from './readiness/edition-extension.entity.js';

/** Every entity of this service. `entities.spec.ts` compares them with the schema. */
export const ENTITIES = [
  AddedPublisher,
  FeedResponse,
  FeedState,
  EditionExtensionEntity,
  PublisherUpload,
  RegionNote,
  RegionNoteRetraction,
];
