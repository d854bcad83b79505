package m;

import dev.casty.annotation.On;

abstract class Audited {
    @On
    String audit(Till.Audit audit) {
        return "audited";
    }
}
