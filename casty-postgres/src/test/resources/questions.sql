-- region question
SELECT key, state->'items' AS items
FROM casty_state
WHERE type = 'shop.Cart' AND state @> '{"paid": false}'
ORDER BY changed_at;
-- endregion question

-- region index
-- For all queries of the form state @> '...' about carts.
CREATE INDEX CONCURRENTLY cart_state ON casty_state USING gin (state jsonb_path_ops) WHERE type = 'shop.Cart';

-- For a single value, which may be compared and sorted.
CREATE INDEX CONCURRENTLY cart_tea ON casty_state (((state->'items'->>'tea')::int)) WHERE type = 'shop.Cart';
-- endregion index
