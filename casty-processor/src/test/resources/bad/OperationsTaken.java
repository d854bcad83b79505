// expect: CASTY-0501 | class OperationsTaken { | OperationsTakenOp would be generated
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

@Actor(methods = true)
final class OperationsTaken {
    @On
    void add(OperationsTakenOp operator) {}
}

enum OperationsTakenOp {}
