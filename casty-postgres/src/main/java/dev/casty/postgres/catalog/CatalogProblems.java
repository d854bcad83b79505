package dev.casty.postgres.catalog;

import dev.casty.Health;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The items that could not be repaired. Each is logged when its reason changes. Thread-safe. */
final class CatalogProblems {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogProblems.class);

    private final Map<CatalogItem, Health.Reason> reasons = new LinkedHashMap<>();

    /** Reports an item. The reason ends with what the operator should do, if anything. */
    synchronized void report(CatalogItem item, String reason) {
        var text = item.describe()
                + switch (item.kind()) {
                    case TABLE, ALTERATION -> " is missing";
                    case INDEX -> " is missing or invalid, so some queries are slow";
                    case SQL_VIEW -> " doesn't have the columns of this release";
                }
                + ": " + reason;
        var earlier = reasons.get(item);
        if (earlier != null && earlier.text().endsWith(text)) {
            return;
        }
        reasons.put(item, Health.Reason.warning(text, earlier == null ? Instant.now() : earlier.since()));
        if (item.need() == CatalogItem.Need.OPTIONAL) {
            LOG.debug("Catalog check: {}", text);
        } else {
            LOG.warn("Catalog check: {}", text);
        }
    }

    synchronized void retain(List<CatalogItem> missing) {
        reasons.keySet().retainAll(missing);
    }

    synchronized List<Health.Reason> health() {
        return reasons.entrySet().stream()
                .filter(each -> each.getKey().need() != CatalogItem.Need.OPTIONAL)
                .map(Map.Entry::getValue)
                .toList();
    }
}
