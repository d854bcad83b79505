package m;

import dev.casty.annotation.Union;

@Union({Bank.class, Till.class})
interface Counters {}
