// expect: CASTY-0203 | @Durable | "xyz" is not a field | its fields are count and total | remove it
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

@Actor
@Durable(exclude = {"count", "xyz"})
final class ExcludesNothingLikeIt {
    record Add() {}

    int count;
    int total;

    @On
    void add(Add msg) {}
}
