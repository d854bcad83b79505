package dev.casty.spring.database;

import dev.casty.journal.Journal;
import java.util.Set;
import org.springframework.boot.sql.init.dependency.AbstractBeansOfTypeDependsOnDatabaseInitializationDetector;

/**
 * Makes every {@link Journal} bean, including the application's own, wait for Flyway, Liquibase and SQL scripts. Flyway
 * refuses a schema that already has tables.
 */
final class JournalDetector extends AbstractBeansOfTypeDependsOnDatabaseInitializationDetector {
    @Override
    protected Set<Class<?>> getDependsOnDatabaseInitializationBeanTypes() {
        return Set.of(Journal.class);
    }
}
