import type { Tx } from '@safeguard/persistence';
import type { DirectoryWrite, KnownDirectory } from './diff-partners.js';
import type { ExchangedPartner } from './exchanged-partner.js';

/** Reads the directory's data for everything that these partners name. With `lock`, it stays unchanged until the commit. */
export async function readKnown(tx: Tx, read: readonly ExchangedPartner[], today: string, lock = false): Promise<KnownDirectory> {
  const ids = read.map((partner) => partner.partnerId);
  const partners = await tx.query<KnownDirectory['partners']>(
    `SELECT partner_id AS "partnerId", organisation, has_account AS "hasAccount", name, contact_email AS "contactEmail",
       contact_phone AS "contactPhone", languages, status = 'vetted' OR was_vetted OR vetting_expires_on IS NOT NULL AS "hasVetting"
     FROM partner WHERE partner_id = ANY ($1) OR organisation = ANY ($2) ORDER BY partner_id${lock ? ' FOR UPDATE' : ''}`,
    [ids, read.map((partner) => partner.organisation)],
  );
  const places = await tx.query<KnownDirectory['places']>(
    `SELECT partner_place_id AS "placeId", partner_id AS "partnerId", country, regions, label
     FROM partner_place WHERE partner_id = ANY ($1) OR partner_place_id = ANY ($2)`,
    [ids, read.flatMap((partner) => partner.places.map((place) => place.placeId))],
  );
  const services = await tx.query<KnownDirectory['services']>(
    `SELECT partner_service_id AS "serviceId", partner_id AS "partnerId", partner_place_id AS "placeId", code, places, genders, mixed,
       excludes, active,
       -- A day counted by hand may hold more than the usual number of places. It is capped at that number, so it conflicts only with a
       -- lower one.
       coalesce((SELECT max(CASE WHEN d.told THEN least(d.held, s.places) ELSE d.held END)
         FROM capacity_month c, unnest(c.held, c.told) WITH ORDINALITY AS d (held, told, n)
         WHERE c.partner_service_id = s.partner_service_id AND c.month + d.n::integer > $3::date), 0) AS held
     FROM partner_service s WHERE partner_id = ANY ($1) OR partner_service_id = ANY ($2) ORDER BY partner_service_id${lock ? ' FOR NO KEY UPDATE' : ''}`,
    [ids, read.flatMap((partner) => partner.services.map((service) => service.serviceId)), today],
  );
  return { partners, places, services };
}

/** Writes all new and changed rows in three statements. A new partner starts as invited and receives no offers yet. */
export async function writeDirectory(tx: Tx, { partners, places, services }: DirectoryWrite, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO partner AS p (partner_id, organisation, has_account, name, status, contact_email, contact_phone, languages, created_at, updated_at)
     SELECT "partnerId", organisation, "hasAccount", name, 'invited', "contactEmail", "contactPhone", languages, $2, $2
     FROM jsonb_to_recordset($1::jsonb) AS r ("partnerId" uuid, organisation text, "hasAccount" boolean, name text, "contactEmail" text,
       "contactPhone" text, languages text[])
     ON CONFLICT (partner_id) DO UPDATE SET name = excluded.name, contact_email = excluded.contact_email,
       contact_phone = excluded.contact_phone, languages = excluded.languages, updated_at = $2, version = p.version + 1`,
    [JSON.stringify(partners), at],
  );
  await tx.query(
    `INSERT INTO partner_place (partner_place_id, partner_id, country, regions, premises, label)
     SELECT "placeId", "partnerId", country, regions, '{}', label
     FROM jsonb_to_recordset($1::jsonb) AS r ("placeId" uuid, "partnerId" uuid, country text, regions text[], label text)
     ON CONFLICT (partner_place_id) DO UPDATE SET country = excluded.country, regions = excluded.regions, label = excluded.label`,
    [JSON.stringify(places)],
  );
  await tx.query(
    `INSERT INTO partner_service AS s (partner_service_id, partner_id, partner_place_id, code, places, genders, mixed, excludes, active,
       capacity_confirmed_at)
     SELECT "serviceId", "partnerId", "placeId", code, places, genders, mixed, excludes, active, $2
     FROM jsonb_to_recordset($1::jsonb) AS r ("serviceId" uuid, "partnerId" uuid, "placeId" uuid, code text, places integer,
       genders text[], mixed boolean, excludes text[], active boolean)
     ON CONFLICT (partner_service_id) DO UPDATE SET places = excluded.places, genders = excluded.genders, mixed = excluded.mixed,
       excludes = excluded.excludes, active = excluded.active, capacity_confirmed_at = $2, version = s.version + 1`,
    [JSON.stringify(services), at],
  );
}

/** Returns one page of partners in their exchange form, starting after an id. */
export function exchangedPartners(tx: Tx, country: string | null, after: string | null, limit: number): Promise<ExchangedPartner[]> {
  return tx.query<ExchangedPartner[]>(
    `SELECT p.partner_id AS "partnerId", p.organisation, p.has_account AS "hasAccount", p.name, p.contact_email AS "contactEmail",
       p.contact_phone AS "contactPhone", p.languages,
       (SELECT coalesce(jsonb_agg(jsonb_build_object('placeId', pl.partner_place_id, 'country', pl.country, 'regions', pl.regions,
           'label', pl.label) ORDER BY pl.partner_place_id), '[]') FROM partner_place pl WHERE pl.partner_id = p.partner_id) AS places,
       (SELECT coalesce(jsonb_agg(jsonb_build_object('serviceId', s.partner_service_id, 'placeId', s.partner_place_id, 'code', s.code,
           'places', s.places, 'genders', s.genders, 'mixed', s.mixed, 'excludes', s.excludes, 'active', s.active)
           ORDER BY s.partner_service_id), '[]') FROM partner_service s WHERE s.partner_id = p.partner_id) AS services
     FROM partner p
     WHERE ($1::text IS NULL OR EXISTS (SELECT FROM partner_place c WHERE c.partner_id = p.partner_id AND c.country = $1))
       AND ($2::uuid IS NULL OR p.partner_id > $2)
     ORDER BY p.partner_id LIMIT $3`,
    [country, after, limit],
  );
}
