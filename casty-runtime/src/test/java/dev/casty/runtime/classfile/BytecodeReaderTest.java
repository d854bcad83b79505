package dev.casty.runtime.classfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.classfile.ClassFile.Member;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the decoded instructions of the JDK's classes against the stack size that their compiler has recorded. */
class BytecodeReaderTest {

    @ParameterizedTest
    @ValueSource(
            classes = {
                Arrays.class,
                BigDecimal.class,
                Collectors.class,
                ConcurrentHashMap.class,
                Double.class,
                Duration.class,
                Float.class,
                Long.class,
                Math.class,
                Pattern.class,
                String.class
            })
    void everyPathKeepsTheStackWithinItsRecordedSize(Class<?> type) {
        var file = ClassFile.of(type).orElseThrow();

        assertThat(file.methods().filter(each -> each.code().isPresent()))
                .isNotEmpty()
                .allSatisfy(method -> check(method, file.bodyOf(method).orElseThrow()));
    }

    private static void check(Member method, MethodBody body) {
        var depths = new HashMap<Integer, Integer>();
        var pending = new ArrayDeque<>(Collections.singleton(Map.entry(0, 0)));
        body.catches().forEach(each -> pending.add(Map.entry(each.handler(), 1)));
        while (!pending.isEmpty()) {
            var next = pending.remove();
            var earlier = depths.putIfAbsent(next.getKey(), next.getValue());
            if (earlier == null) {
                var instruction = body.instructions().get(next.getKey());
                int depth = next.getValue() + growth(instruction);
                successors(instruction, body.instructions().higherKey(next.getKey()))
                        .forEach(target -> pending.add(Map.entry(target, depth)));
            } else {
                assertThat(next.getValue()).as(method.name()).isEqualTo(earlier);
            }
        }
        int recordedSize = method.code().orElseThrow().maxStack();
        assertThat(depths.keySet())
                .as(method.name())
                .isEqualTo(body.instructions().keySet());
        assertThat(Collections.min(depths.values())).as(method.name()).isZero();
        assertThat(Collections.max(depths.values())).as(method.name()).isEqualTo(recordedSize);
    }

    private static int growth(Instruction instruction) {
        return switch (instruction) {
            case Instruction.Compute(int popped, int pushed) -> pushed - popped;
            case Instruction.PushNull() -> 1;
            case Instruction.New(var _) -> 1;
            case Instruction.Shuffle(int popped, var pushed) -> pushed.size() - popped;
            case Instruction.Load(int _, int size) -> size;
            case Instruction.Store(int _, int size) -> -size;
            case Instruction.StoreElement() -> -3;
            case Instruction.GetField(var field, boolean isStatic) ->
                Descriptors.size(field.descriptor()) - (isStatic ? 0 : 1);
            case Instruction.PutField(var field, boolean isStatic) ->
                -Descriptors.size(field.descriptor()) - (isStatic ? 0 : 1);
            case Instruction.Invoke(var dispatch, var method) ->
                growth(method.descriptor()) - (dispatch == Dispatch.STATIC ? 0 : 1);
            case Instruction.Lambda lambda -> growth(lambda.descriptor());
            case Instruction.Dynamic dynamic -> growth(dynamic.descriptor());
            case Instruction.Jump jump -> -jump.popped();
            case Instruction.Switch _ -> -1;
            case Instruction.Return(int size) -> -size;
            case Instruction.Throw() -> -1;
        };
    }

    private static int growth(String descriptor) {
        return Descriptors.size(Descriptors.returnType(descriptor))
                - Descriptors.parameterSlots(descriptor).size();
    }

    private static Stream<Integer> successors(Instruction instruction, Integer next) {
        return switch (instruction) {
            case Instruction.Jump(int popped, int target) -> popped == 0 ? Stream.of(target) : Stream.of(target, next);
            case Instruction.Switch(var cases, int otherwise) ->
                Stream.concat(cases.values().stream(), Stream.of(otherwise));
            case Instruction.Return _ -> Stream.empty();
            case Instruction.Throw _ -> Stream.empty();
            default -> Stream.of(next);
        };
    }
}
