package dev.casty.tests.reports.application;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;
import dev.casty.ActorSystem;
import java.util.List;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.util.ClassUtils;

/** The Spring context of one node, in which the starter runs the projections with Hibernate. */
public final class SpringHost implements AutoCloseable {
    /** Named as text, because only builds with slow tests have the starter on their class path. */
    private static final String STARTER = "dev.casty.spring.ProjectionAutoConfiguration";

    private static final int MAX_CONNECTIONS = 16;

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final HikariDataSource dataSource = new HikariDataSource();
    private final LocalContainerEntityManagerFactoryBean jpa = new LocalContainerEntityManagerFactoryBean();

    public SpringHost(String url, boolean isPooled) {
        // The application is responsible for its own connections to a pooler.
        dataSource.setJdbcUrl(url + (isPooled ? "&prepareThreshold=0" : ""));
        dataSource.setMinimumIdle(0);
        dataSource.setMaximumPoolSize(MAX_CONNECTIONS);
        jpa.setDataSource(dataSource);
        jpa.setManagedTypes(PersistenceManagedTypes.of(Line.class.getName()));
        jpa.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        jpa.afterPropertiesSet();
    }

    public void start(ActorSystem system, List<Class<?>> projections, Runnable afterWrite) {
        var factory = requireNonNull(jpa.getObject());
        var beans = context.getBeanFactory();
        beans.registerSingleton("system", system);
        beans.registerSingleton("dataSource", dataSource);
        beans.registerSingleton("entityManagerFactory", factory);
        beans.registerSingleton("transactionManager", new JpaTransactionManager(factory));
        beans.registerSingleton(
                "report",
                new JpaReport(
                        SharedEntityManagerCreator.createSharedEntityManager(factory),
                        new JdbcTemplate(dataSource),
                        afterWrite));
        context.register(ClassUtils.resolveClassName(STARTER, SpringHost.class.getClassLoader()));
        projections.forEach(context::register);
        context.refresh();
    }

    @Override
    public void close() {
        context.close();
        jpa.destroy();
        dataSource.close();
    }
}
