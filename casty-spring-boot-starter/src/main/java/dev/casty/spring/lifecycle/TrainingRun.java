package dev.casty.spring.lifecycle;

import dev.casty.cluster.ClusterConfig;
import dev.casty.journal.MemoryJournal;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

/**
 * A CDS or AOT cache training run, in which Spring creates all beans and then halts the JVM. The system must leave no
 * trace: the cluster would treat the halt as a crash, and a journal directory would become part of the image.
 */
public final class TrainingRun {
    private TrainingRun() {}

    public static boolean isActive() {
        return DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(
                SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
    }

    /** Returns the configuration of a single node on the loopback interface, with an in-memory journal. */
    public static ClusterConfig isolate(ClusterConfig.Builder settings) {
        return settings.buildIsolated(new MemoryJournal());
    }
}
