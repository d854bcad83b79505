package dev.casty.tests.reports.application;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes lines as entities, with bulk updates and with plain SQL. Any mix is right if each event has its own transaction. */
record JpaReport(EntityManager entities, JdbcTemplate jdbc, Runnable afterWrite) implements Report {
    private static final String UPDATE =
            "UPDATE Line SET cents = cents + ?1, fees = fees + ?2, digest = mod(digest * ?3 + ?4, " + DIGEST_MODULUS
                    + ") WHERE id = ?5";

    @Override
    public void add(@Nullable Connection connection, Style style, Entry entry) {
        switch (style) {
            case UPSERT ->
                jdbc.update(JdbcReport.upsert(entry), entry.line(), entry.cents(), entry.fee(), entry.mark());
            case UPDATE -> {
                if (update(entry) == 0) {
                    persist(entry);
                }
            }
            case READ_AND_WRITE ->
                Optional.ofNullable(entities.find(Line.class, entry.id()))
                        .ifPresentOrElse(line -> line.add(entry), () -> persist(entry));
        }
        afterWrite.run();
    }

    private int update(Entry entry) {
        return entities.createQuery(UPDATE)
                .setParameter(1, entry.cents())
                .setParameter(2, entry.fee())
                .setParameter(3, entry.factor())
                .setParameter(4, entry.mark())
                .setParameter(5, entry.id())
                .executeUpdate();
    }

    private void persist(Entry entry) {
        var line = new Line(entry.id());
        line.add(entry);
        entities.persist(line);
    }

    @Override
    public void clear(@Nullable Connection connection, String projection) {
        entities.createQuery("DELETE FROM Line WHERE id LIKE ?1")
                .setParameter(1, projection + " %")
                .executeUpdate();
    }
}
