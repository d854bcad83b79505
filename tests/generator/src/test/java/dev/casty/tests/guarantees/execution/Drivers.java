package dev.casty.tests.guarantees.execution;

/** The parts of a run that have actors of their own, which they audit at the end instead of tracing them. */
record Drivers(
        Shopkeeper shop,
        Banker bank,
        Flooder floods,
        PoolDriver pool,
        SubscriptionDriver subscriptions,
        ScheduleDriver schedules) {
    static Drivers of(Deployment deployment, World world, SalesTable report) {
        return new Drivers(
                new Shopkeeper(deployment, world, report),
                new Banker(deployment, world),
                new Flooder(deployment, world),
                new PoolDriver(deployment, world),
                new SubscriptionDriver(deployment, world),
                new ScheduleDriver(deployment, world));
    }
}
