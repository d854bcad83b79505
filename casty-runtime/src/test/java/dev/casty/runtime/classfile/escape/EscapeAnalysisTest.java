package dev.casty.runtime.classfile.escape;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

/** Each nested class stands for an actor, whose field {@code items} is analyzed. None of their code is run. */
class EscapeAnalysisTest {

    @ParameterizedTest
    @ValueSource(
            classes = {
                Replaces.class,
                FillsAfterwards.class,
                SwapsAndSends.class,
                LeaksOnlyTheWrapper.class,
                LeaksOnlyCopies.class,
                Collects.class,
                Logs.class,
                CallsFactory.class,
                HasBehavior.class,
                Recurses.class,
                Inherits.class
            })
    void aNewCollectionThatStaysInItsFieldIsPrivate(Class<?> actor) {
        assertThat(analysisOf(actor).isPrivateAfterConstructor("items")).isTrue();
        assertThat(analysisOf(actor).isPrivateAfterHandler("items")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                CapturesLocal.class,
                CapturesField.class,
                BindsMethod.class,
                TakesArgument.class,
                TakesConstant.class,
                CollectsIntoConstant.class,
                ChainsAssignment.class,
                WrapsInRecord.class,
                StoresInArray.class,
                ReturnsField.class,
                KeepsView.class,
                KeepsIterator.class,
                KeepsEntry.class,
                LeaksInCallee.class,
                LeaksInCaller.class,
                LeaksInCatch.class,
                LeaksInNextIteration.class,
                LeaksAfterRecursion.class,
                LeaksInStoredLambda.class,
                LeaksInAnonymousClass.class,
                LeaksInDefaultMethod.class,
                LeaksInOverride.class,
                LeaksInBehavior.class,
                IsAssignedByHelper.class,
                HandsItselfOut.class
            })
    void aCollectionThatAHandlerSharesIsNotPrivate(Class<?> actor) {
        assertThat(analysisOf(actor).isPrivateAfterConstructor("items")).isTrue();
        assertThat(analysisOf(actor).isPrivateAfterHandler("items")).isFalse();
    }

    @Test
    void aConstructorThatSharesItsCollectionDoesNotAffectLaterOnes() {
        var analysis = analysisOf(SharesInConstructor.class);

        assertThat(analysis.isPrivateAfterConstructor("items")).isFalse();
        assertThat(analysis.isPrivateAfterHandler("items")).isTrue();
    }

    @Test
    void aHandlerThatSharesItsCollectionDoesNotAffectTheHandlersOfOtherMessages() {
        var analysis = analysisOf(AdoptsOrClears.class);

        assertThat(analysis.isPrivateAfterHandlerOf(Batch.class, "items")).isFalse();
        assertThat(analysis.isPrivateAfterHandlerOf(String.class, "items")).isTrue();
        assertThat(analysis.isPrivateAfterHandler("items")).isFalse();
    }

    @Test
    void onlyANewCollectionThatNoHandlerReplacesIsSharedForLife() {
        assertThat(analysisOf(Registers.class).isSharedForLife("items")).isTrue();
        assertThat(analysisOf(Registers.class).isSharedForLife("constant")).isFalse();
        assertThat(analysisOf(Registers.class).isSharedForLife("own")).isFalse();
        assertThat(analysisOf(SharesInConstructor.class).isSharedForLife("items"))
                .isFalse();
    }

    @Test
    void aClassWithoutAFileHasNoAnalysis() {
        assertThat(EscapeAnalysis.of(getClass(), "shop/Missing")).isEmpty();
    }

    private static EscapeAnalysis analysisOf(Class<?> actor) {
        return EscapeAnalysis.of(actor, actor.getName().replace('.', '/')).orElseThrow();
    }

    static final class Outside {
        static final List<String> CONSTANT = new ArrayList<>();
        static Object kept;

        static void keep(Object value) {
            kept = value;
        }

        static <T> List<T> newList(T first) {
            var list = new ArrayList<T>();
            fill(list, first);
            return list;
        }

        private static <T> void fill(List<T> list, T element) {
            list.add(element);
        }
    }

    record Batch(List<String> items) {}

    // ---- private

    static final class Replaces {
        List<String> items = new ArrayList<>(List.of("tea"));

        void handle(List<String> others, long limit) {
            items = limit > 0 ? new ArrayList<>(others) : List.of();
        }
    }

    static final class FillsAfterwards {
        List<String> items = new ArrayList<>();

        String handle(List<String> others) {
            items = new ArrayList<>();
            items.addAll(others);
            others.forEach(items::add);
            others.forEach(each -> items.add(each + items.size()));
            items.sort(Comparator.naturalOrder());
            for (var each : items) {
                Outside.keep(each);
            }
            return items.stream().findFirst().orElse("none of " + items);
        }
    }

    static final class SwapsAndSends {
        List<String> items = new ArrayList<>();

        void handle() {
            Outside.keep(new Batch(drain()));
        }

        List<String> drain() {
            var full = items;
            items = new ArrayList<>();
            return full;
        }
    }

    static final class LeaksOnlyTheWrapper {
        List<String> items = new ArrayList<>();

        void clear() {
            items = new ArrayList<>();
        }

        List<String> share() {
            Outside.keep(items);
            return items;
        }
    }

    static final class LeaksOnlyCopies {
        List<String> items = new ArrayList<>();

        List<String> handle() {
            items = new ArrayList<>();
            Outside.keep(List.copyOf(items));
            Outside.keep(Collections.unmodifiableList(items));
            return new ArrayList<>(items);
        }
    }

    static final class Collects {
        List<String> items = new ArrayList<>();

        void handle() {
            items = items.stream().filter(each -> !each.isBlank()).collect(Collectors.toList());
        }

        void sort() {
            items = items.stream().sorted().collect(Collectors.toCollection(ArrayList::new));
        }
    }

    static final class Logs {
        List<String> items = new ArrayList<>();

        void handle(Logger log) {
            items = new ArrayList<>();
            log.debug("{} has {}", this, items);
        }
    }

    static final class AdoptsOrClears {
        List<String> items = new ArrayList<>();

        void adopt(Batch batch) {
            items = batch.items();
        }

        void clear(CharSequence reason) {
            items = new ArrayList<>();
        }
    }

    static final class CallsFactory {
        List<String> items = Outside.newList("tea");

        void handle(String first) {
            items = Outside.newList(first);
        }
    }

    static final class HasBehavior {
        List<String> items = new ArrayList<>();

        void handle() {
            Outside.keep(new Closed());
            Outside.keep((Runnable) this::handle);
        }

        final class Closed {
            void handle() {
                items = new ArrayList<>();
            }
        }
    }

    static final class Recurses {
        List<String> items = new ArrayList<>();

        void handle(int depth) {
            if (depth == 0) {
                items = new ArrayList<>();
                return;
            }
            handle(depth - 1);
            items.add("level " + depth);
        }
    }

    abstract static class Base {
        List<String> items = new ArrayList<>();

        void clear() {
            items = new ArrayList<>();
            afterClear();
        }

        void afterClear() {}
    }

    static final class Inherits extends Base {}

    // ---- shared

    static final class CapturesLocal {
        List<String> items = new ArrayList<>();

        void handle() {
            var round = new ArrayList<String>();
            items = round;
            Outside.keep((Runnable) () -> round.add("late"));
        }
    }

    static final class CapturesField {
        List<String> items = new ArrayList<>();

        void handle() {
            items = new ArrayList<>();
            var round = items;
            Outside.keep((Runnable) () -> round.add("late"));
        }
    }

    static final class BindsMethod {
        List<String> items = new ArrayList<>();

        void handle() {
            items = new ArrayList<>();
            Outside.keep((Consumer<String>) items::add);
        }
    }

    static final class TakesArgument {
        List<String> items = new ArrayList<>();

        void handle(Batch batch) {
            items = batch.items();
        }
    }

    static final class TakesConstant {
        List<String> items = new ArrayList<>();

        void handle(boolean isShared) {
            items = isShared ? Outside.CONSTANT : new ArrayList<>();
        }
    }

    static final class CollectsIntoConstant {
        List<String> items = new ArrayList<>();

        void handle() {
            items = items.stream().collect(Collectors.toCollection(() -> Outside.CONSTANT));
        }
    }

    static final class ChainsAssignment {
        List<String> items = new ArrayList<>();
        List<String> others;

        void handle() {
            others = items = new ArrayList<>();
        }
    }

    static final class WrapsInRecord {
        List<String> items = new ArrayList<>();
        Batch batch;

        void handle() {
            items = new ArrayList<>();
            batch = new Batch(items);
        }
    }

    static final class StoresInArray {
        List<String> items = new ArrayList<>();

        void handle(Object[] slots) {
            items = new ArrayList<>();
            slots[0] = items;
        }
    }

    static final class ReturnsField {
        List<String> items = new ArrayList<>();

        List<String> handle() {
            items = new ArrayList<>();
            return items;
        }
    }

    static final class KeepsView {
        List<String> items = new ArrayList<>();

        void handle() {
            items = new ArrayList<>();
            Outside.keep(items.reversed());
        }
    }

    static final class KeepsIterator {
        List<String> items = new ArrayList<>();
        Iterator<String> position;

        void handle(List<String> others) {
            items = new ArrayList<>(others);
            position = items.iterator();
        }
    }

    static final class KeepsEntry {
        Map<String, Long> items = new HashMap<>();

        void handle(Map<String, Long> others) {
            items = new HashMap<>(others);
            Outside.keep(items.entrySet().iterator().next());
        }
    }

    static final class LeaksInCallee {
        List<String> items = new ArrayList<>();

        void handle() {
            items = new ArrayList<>();
            publish();
        }

        private void publish() {
            Outside.keep(items);
        }
    }

    static final class LeaksInCaller {
        List<String> items = new ArrayList<>();

        void handle() {
            clear();
            Outside.keep(items);
        }

        private void clear() {
            items = new ArrayList<>();
        }
    }

    static final class LeaksInCatch {
        List<String> items = new ArrayList<>();

        void handle(String number) {
            try {
                items = new ArrayList<>();
                Integer.parseInt(number);
            } catch (NumberFormatException _) {
                Outside.keep(items);
            }
        }
    }

    static final class LeaksInNextIteration {
        List<String> items = new ArrayList<>();

        void handle(int rounds) {
            for (int round = 0; round < rounds; round++) {
                Outside.keep(items);
                items = new ArrayList<>();
            }
        }
    }

    static final class LeaksAfterRecursion {
        List<String> items = new ArrayList<>();

        void handle(int depth) {
            if (depth == 0) {
                items = new ArrayList<>();
                return;
            }
            handle(depth - 1);
            Outside.keep(items);
        }
    }

    static final class LeaksInStoredLambda {
        List<String> items = new ArrayList<>();
        final Supplier<List<String>> source = () -> items;

        void handle() {
            items = new ArrayList<>();
            Outside.keep(source.get());
        }
    }

    static final class LeaksInAnonymousClass {
        List<String> items = new ArrayList<>();

        void handle(List<String> others) {
            items = new ArrayList<>();
            others.forEach(new Consumer<>() {
                @Override
                public void accept(String each) {
                    Outside.keep(items);
                }
            });
        }
    }

    interface Publishing {
        List<String> items();

        default void publish() {
            Outside.keep(items());
        }
    }

    static final class LeaksInDefaultMethod implements Publishing {
        List<String> items = new ArrayList<>();

        @Override
        public List<String> items() {
            return items;
        }

        void handle() {
            items = new ArrayList<>();
            publish();
        }
    }

    static final class LeaksInOverride extends Base {
        @Override
        void afterClear() {
            Outside.keep(items);
        }
    }

    static final class LeaksInBehavior {
        List<String> items = new ArrayList<>();

        void handle() {
            items = new ArrayList<>();
            Outside.keep(new Collecting());
        }

        final class Collecting {
            final List<String> round = items;
        }
    }

    static final class IsAssignedByHelper {
        List<String> items = new ArrayList<>();

        void clear() {
            items = new ArrayList<>();
        }

        void handle() {
            Helper.reset(this);
        }
    }

    static final class Helper {
        static void reset(IsAssignedByHelper actor) {
            actor.items = Outside.CONSTANT;
        }
    }

    static final class HandsItselfOut {
        List<String> items = new ArrayList<>();

        void clear() {
            items = new ArrayList<>();
        }

        void handle(Consumer<HandsItselfOut> change) {
            change.accept(this);
        }
    }

    static final class Registers {
        List<String> items = new ArrayList<>();
        List<String> constant = Outside.CONSTANT;
        List<String> own = new ArrayList<>();

        Registers() {
            Outside.keep(items);
            Outside.keep(constant);
        }
    }

    static final class SharesInConstructor {
        List<String> items = new ArrayList<>();

        SharesInConstructor(Consumer<Consumer<String>> subscriber) {
            subscriber.accept(items::add);
        }

        void handle() {
            items = new ArrayList<>();
        }
    }
}
