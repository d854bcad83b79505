package dev.casty.spring;

import dev.casty.journal.Journal;
import dev.casty.postgres.PostgresJournal;
import dev.casty.spring.database.JournalDataSource;
import dev.casty.spring.lifecycle.TrainingRun;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for a journal that stores the state of durable actors in PostgreSQL. It applies if
 * {@code casty-postgres} is on the class path, {@code casty.postgres.enabled} is true and there is no other
 * {@link Journal} bean. The journal connects to {@code casty.postgres.url} if that is set, and otherwise uses the
 * application's {@link DataSource}.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass(PostgresJournal.class)
@ConditionalOnBooleanProperty("casty.postgres.enabled")
@EnableConfigurationProperties(CastyProperties.class)
public final class PostgresAutoConfiguration {
    PostgresAutoConfiguration() {}

    @Bean
    JournalDataSource castyJournalDataSource() {
        return new JournalDataSource();
    }

    /** Created after Flyway or Liquibase has run, because Flyway refuses a schema that already has tables. */
    @Bean
    @ConditionalOnMissingBean(Journal.class)
    @DependsOnDatabaseInitialization
    PostgresJournal castyJournal(
            ObjectProvider<DataSource> database, JournalDataSource dedicated, CastyProperties properties) {
        var settings = properties.postgres();
        var url = settings.url();
        var max = settings.maxConnections();
        var journal = url == null ? PostgresJournal.of(dedicated.derivedFrom(database.getObject())) : journalAt(url);
        if (max != null) {
            journal = bounded(journal, max);
            dedicated.limitTo(max);
        }
        var schema = settings.schema();
        LiteralValue.reject("casty.postgres.schema", schema);
        var configured = (schema == null ? journal : journal.schema(schema))
                .migrate(settings.migrate())
                .handover(settings.handover());
        if (!settings.migrate() && !TrainingRun.isActive()) {
            upgradeOnRequest(configured, settings);
        }
        return configured;
    }

    private static PostgresJournal bounded(PostgresJournal journal, int max) {
        try {
            return journal.maxConnections(max);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationPropertyValueException("casty.postgres.max-connections", max, e.getMessage());
        }
    }

    private static PostgresJournal journalAt(String url) {
        var checked = new DatabaseUrl(url);
        checked.warnIfFlawed();
        return checked.explaining(() -> PostgresJournal.at(url));
    }

    private static void upgradeOnRequest(PostgresJournal journal, CastyProperties.Postgres settings) {
        var version = settings.upgradeTablesTo();
        if (version != null) {
            journal.upgradeTablesTo(version);
        } else if (settings.upgradeTables()) {
            journal.upgradeTables();
        }
    }
}
