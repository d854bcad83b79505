// expect: CASTY-0406 | @Queryable String sku | sku is @Queryable, but Line is not an actor | that holds a Line
// expect: CASTY-0406 | @Queryable final class AsksWithoutActor | @Queryable has no effect on AsksWithoutActor
// expect: CASTY-0406 | @Queryable final class AsksWithoutState | AsksWithoutState is @Queryable, but AsksWithoutState is not durable | with @Durable too
// expect: CASTY-0406 | @Queryable int count; | count is @Queryable, but AsksWithoutState is not durable
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;

record Knock() {}

record Line(@Queryable String sku) {}

@Queryable final class AsksWithoutActor {}

@Actor
@Queryable final class AsksWithoutState {
    @Queryable int count;

    @On
    void knock(Knock msg) {}
}
