package dev.casty.spring.lifecycle;

import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/**
 * Waits for tasks on the executors that Spring Boot uses with virtual threads. They track their tasks only if
 * {@code await-termination} is set, and wait for them only when they are closed, so this step closes them early.
 * That isn't the default, because a closed executor rejects the tasks that handlers and running tasks still submit.
 */
public final class VirtualThreadDrain extends ShutdownStep implements SmartInitializingSingleton {
    private static final Logger LOG = LoggerFactory.getLogger(VirtualThreadDrain.class);

    public VirtualThreadDrain(ConfigurableApplicationContext context) {
        // After the scheduler's own stop, which waits for a fixed-delay task that close() would interrupt.
        super(context, ExecutorConfigurationSupport.DEFAULT_PHASE - 1);
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (context.containsBean(TaskManagementConfigUtils.ASYNC_ANNOTATION_PROCESSOR_BEAN_NAME)) {
            warnIfUntracked("@Async", "applicationTaskExecutor", "execution");
        }
        if (context.containsBean(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)) {
            warnIfUntracked("@Scheduled", "taskScheduler", "scheduling");
        }
    }

    private void warnIfUntracked(String annotation, String executor, String kind) {
        var property = awaitProperty(kind);
        var environment = context.getEnvironment();
        // Spring Boot ignores await-termination=true without a period.
        boolean isConfigured = environment.containsProperty(awaitsTermination(kind) ? property + "-period" : property);
        if (!isConfigured
                && context.containsBean(executor)
                && context.isTypeMatch(executor, SimpleAsyncTaskExecutor.class)) {
            LOG.warn(
                    "Shutdown will not wait for {} tasks, so their asks may fail: Spring doesn't track tasks on virtual"
                            + " threads by default. Set {}=true and {}-period, or set the former to false to suppress"
                            + " this warning",
                    annotation,
                    property,
                    property);
        }
    }

    @Override
    protected void shutDown() {
        // Schedulers first, because a scheduled job may submit asynchronous tasks.
        if (awaitsTermination("scheduling")) {
            executors(true).forEach(SimpleAsyncTaskExecutor::close);
        }
        if (awaitsTermination("execution")) {
            executors(false).forEach(SimpleAsyncTaskExecutor::close);
        }
    }

    private boolean awaitsTermination(String kind) {
        return context.getEnvironment().getProperty(awaitProperty(kind), Boolean.class, false);
    }

    private static String awaitProperty(String kind) {
        return "spring.task." + kind + ".shutdown.await-termination";
    }

    private List<SimpleAsyncTaskExecutor> executors(boolean schedulers) {
        var beans = context.getBeanFactory();
        return Arrays.stream(beans.getSingletonNames())
                .map(beans::getSingleton)
                .filter(each -> each instanceof SimpleAsyncTaskExecutor && each instanceof TaskScheduler == schedulers)
                .map(SimpleAsyncTaskExecutor.class::cast)
                .toList();
    }
}
