package dev.casty.cluster.replicas;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.ownership.Lease;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this node's journal has all that it has told others. One that was put back from a backup has not. So a node that was started anew first asks the founders what they
 * remember of its age; before that it votes for nobody, and is no replica. On the loop, but for what says otherwise.
 */
final class JournalTrust {
    private static final Logger LOG = LoggerFactory.getLogger(JournalTrust.class);

    private final long store;
    private final AgingJournal journal;
    private final Loop loop;
    private final Memory authority;
    private final String name;
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();
    private boolean decided;
    private volatile @Nullable String outdated;

    /** What others remember. */
    interface Memory {
        /** Whether this node takes part in decisions. */
        void votes(boolean on);

        /** Tells what those hold of a register who decide, when so many have said it that none of them can have something newer. */
        void recall(String name, Consumer<Collection<Register>> told);
    }

    /** Of one node, which can be reached when it {@link #begin begins}. */
    JournalTrust(long store, AgingJournal journal, Loop loop, Memory authority, String name) {
        this.store = store;
        this.journal = journal;
        this.loop = loop;
        this.authority = authority;
        this.name = name;
        authority.votes(journal.age() == 0);
    }

    void begin() {
        if (journal.age() == 0) {
            trust();
        } else {
            authority.recall(Lease.register(store), this::compare);
        }
    }

    private void compare(Collection<Register> remembered) {
        long newest = remembered.stream()
                .mapToLong(each -> Lease.of(each).age())
                .max()
                .orElse(0);
        if (newest <= journal.age()) {
            trust();
            return;
        }
        var text = "the journal of " + name + " is an older copy of what it was (number " + journal.age()
                + ", and others remember " + newest + "), as from a backup. It lacks what others rely on, so this node"
                + " takes no part in replicated actors. Start it again: then it gets new copies from the others";
        LOG.error("{}", text);
        OutdatedStore.mark(journal);
        outdated = text;
        decide();
    }

    private void trust() {
        authority.votes(true);
        decide();
    }

    private void decide() {
        decided = true;
        waiting.forEach(each -> each.accept(outdated == null));
        waiting.clear();
    }

    /** Tells on the loop whether the journal can be relied on, as soon as that is known. Any thread. */
    void whenDecided(Consumer<Boolean> told) {
        loop.execute(() -> {
            if (decided) {
                told.accept(outdated == null);
            } else {
                waiting.add(told);
            }
        });
    }

    /** Why it can't be relied on. Any thread. */
    Optional<String> outdated() {
        return Optional.ofNullable(outdated);
    }
}
