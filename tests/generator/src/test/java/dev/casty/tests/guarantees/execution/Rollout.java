package dev.casty.tests.guarantees.execution;

import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.trace.Observation.Deployed;
import dev.casty.tests.guarantees.trace.Observation.Injected;

/** Deploys a program's releases, and ensures that the run ends with one release that can read all states. */
final class Rollout {
    private final Deployment deployment;
    private final Recorder recorder;
    private Release last = Release.FIRST;

    Rollout(Deployment deployment, Recorder recorder) {
        this.deployment = deployment;
        this.recorder = recorder;
    }

    /** Does nothing if all running nodes have the release. */
    void deploy(Action.Deploy deploy) {
        if (last != Release.MIGRATING) {
            last = deploy.release();
        }
        if (!isEverywhere(deploy.release())) {
            boolean isGraceful = deploy.isGraceful()
                    && (!deploy.atOnce() || deployment.nodes().size() == 1);
            recorder.add(new Deployed(recorder.now(), deploy));
            recorder.add(new Injected(recorder.now(), isGraceful ? Fault.RESTART : Fault.CRASH));
            deployment.deploy(deploy);
        }
    }

    /** Replaces the remaining nodes, and returns whether there were any. */
    boolean finish() {
        boolean isIncomplete = !isEverywhere(last);
        while (!isEverywhere(last)) {
            deploy(new Action.Deploy(last, deployment.nodes().size() == 1, true));
        }
        return isIncomplete;
    }

    private boolean isEverywhere(Release release) {
        return deployment.nodes().stream().allMatch(each -> deployment.release(each) == release);
    }
}
