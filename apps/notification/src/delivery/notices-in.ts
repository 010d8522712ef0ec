/** An SQL expression for the notices of delivery `d`, which may be a digest. */
export const NOTICES = `jsonb_array_elements(coalesce(d.content -> 'items', jsonb_build_array(d.content)))`;
