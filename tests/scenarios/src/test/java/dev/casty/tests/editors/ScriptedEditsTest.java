package dev.casty.tests.editors;

import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.tests.editors.edits.Save;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeats edits that {@link GeneratedEditsTest} rarely makes, with the same comparison against a clean build. */
@Rotating
@Slow
class ScriptedEditsTest {
    private static final String MODULE = "application";

    private static final String STOCK = """
        import dev.casty.annotation.*;

        @Actor(methods = true) @Keyed("stock")
        public final class Stock {
            public Stock(String key) {}
            %s
        }
        """;

    private static final String BACKLOG = """
        import dev.casty.annotation.*;

        @Actor(methods = true) @Durable @Keyed("backlog")
        public final class Backlog {
            public Backlog(String key) {}
            @On public void add(dev.casty.Recipient<StockOp.Reserve> supplier) {}
        }
        """;

    private static final String ORDER = """
        import dev.casty.annotation.*;

        @Saga @Keyed("order")
        public abstract class Order {
            public record Begin() {}
            BacklogRef backlog;
            Order(String id) {}
            @Start void begin(Begin message) {}
            @Step(undo = "release") void reserve() { backlog.add(null); }
            void release() {}
        }
        """;

    @TempDir
    Path scratch;

    /** The saga is unresolved in one pass of the build, and resolved again in the next. */
    @Test
    void eclipseReportsTheErrorOfAnActorThatASagaDependsOnIndirectly() throws Exception {
        Tools.program("jdtls");
        var saves = List.of(
                stockWith("create the application", "@On public void reserve(int pieces) {}"),
                stockWith("remove the operation", ""),
                stockWith("restore the operation", "@On public void reserve(int pieces) {}"));
        var session = new EditingSession(List.of(MODULE), saves.iterator()::next, scratch);

        try (var editor = new Editor(session.workspace, scratch.resolve("editor"))) {
            session.check("open the workspace", editor);
            session.edit(saves.size() - 1, editor);
        }
    }

    private static Save stockWith(String description, String operation) {
        var files =
                Map.of(pathOf("Stock"), STOCK.formatted(operation), pathOf("Backlog"), BACKLOG, pathOf("Order"), ORDER);
        return new Save(description, files, true);
    }

    private static String pathOf(String type) {
        return MODULE + "/src/main/java/" + type + ".java";
    }
}
