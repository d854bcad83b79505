package dev.casty.lint;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.Trees;
import dev.casty.lint.Code.CompilerMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plugin never aborts the compiler. */
class BrokenCodeTest {
    @TempDir
    Path folder;

    @Test
    void codeWithErrorsGetsOnlyTheCompilersErrors() throws IOException {
        var source = """
            import dev.casty.ReplyTo;
            import dev.casty.annotation.*;
            import java.util.*;
            import java.util.concurrent.*;

            @Actor
            @Durable
            final class Broken {
                record Go() {}

                record Stop() {}

                int twice;
                int twice;
                Set<String> names;

                void helper(ReplyTo<String> replyTo) {}

                void helper(ReplyTo<String> replyTo) {}

                @On
                void go(Go go, ReplyTo<String> replyTo, BrokenContext ctx) {
                    CompletableFuture.runAsync(this::missing, unknown -> missing++, 3);
                    ctx.self().ask();
                    ctx.pipeToSelf(() -> nobody.ask(go));
                    Collections.sort();
                    names = new Missing<>(new Missing() { void run() { twice++; } });
                    Runnable loop = loop;
                    new Thread(loop);
                    try { missing(); } catch (Missing | Other e) { break nowhere; }
                    ctx.reply();
                    ctx.reply(missing);
                    ctx.reply(new Missing());
                    ctx.call(new Missing(() -> {}));
                    ctx.self().as();
                    ctx.self().as(Missing.class);
                    BrokenRef.spec(missing).durable().scope(missing).durable(missing);
                    dev.casty.Recipient<String> cycle = text -> cycle.send(missing);
                    if (go instanceof Missing other) { ctx.reply(null); }
                    switch (missing) { case A -> replyTo.send(); default -> replyTo.send(missing); }
                }

                @On
                String stop(Stop stop) {
                    return new Missing(names);
                }
            }
            """;

        assertThat(new Code(List.of(source)).compile(folder))
                .extracting(CompilerMessage::text)
                .anyMatch(each -> each.contains("is already defined"))
                .anyMatch(each -> each.contains("undefined label"))
                .noneMatch(each -> each.contains("casty-lint") || each.contains("[CASTY-06"));
    }

    @Test
    void operationsWithErrorsGetOnlyTheCompilersErrors() throws IOException {
        var source = """
            import dev.casty.annotation.*;
            import java.util.*;

            @Actor(methods = true)
            final class Broken {
                @On
                void add(List<String> names, BrokenContext ctx) {
                    ctx.self().missing(names);
                    ctx.self().send().add();
                    ctx.self().send().add(missing);
                    ctx.self().askAsync(1, 2, 3);
                    ctx.pipeToSelf(missing, BrokenRef::missing, Missing::add);
                    ctx.self().as(BrokenOp.Missing.class);
                    BrokenRef.Once loop = loop.ask(missing);
                    BrokenRef.OneWay other = other;
                    other.add(names);
                }

                record Ping() {}

                @On(Ping.class)
                void ping(BrokenContext ctx) {
                    ctx.reply(missing);
                }
            }
            """;

        assertThat(new Code(List.of(source)).compile(folder))
                .extracting(CompilerMessage::text)
                .anyMatch(each -> each.contains("method missing"))
                .noneMatch(each -> each.contains("casty-lint") || each.contains("[CASTY-06"));
    }

    @Test
    void aCheckThatThrowsIsReportedAndTheOtherChecksStillRun() throws IOException {
        Check failing = (index, actor, warnings) -> {
            throw new IllegalStateException("a bug");
        };
        Check working = (index, actor, warnings) -> warnings.print("CASTY-0600", actor, "checked", List.of());
        var code = new Code(List.of("abstract class Idle implements dev.casty.Behavior {}"));

        var messages = code.compile(
                folder,
                task -> task.addTaskListener(new CheckRunner(
                        Trees.instance(task), task.getElements(), List.of(failing, working), List.of())));

        assertThat(messages)
                .extracting(CompilerMessage::text)
                .satisfiesExactly(
                        first -> assertThat(first).contains("casty-lint skipped a check", "a bug"),
                        second -> assertThat(second).startsWith("[CASTY-0600] checked"));
    }
}
