package dev.casty.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.depth.Slow;
import dev.casty.runtime.actor.host.OtherRelease;
import dev.casty.runtime.durable.spec.TypeIndex;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node checks whether it can run the actors that other versions of the application have created. */
@Slow
class ProgramCompatibilityTest {
    private static final Peer OTHER = new Peer(new NodeAddress("10.0.0.1", 7100), 1);

    private final ProgramCompatibility match = new ProgramCompatibility(TypeIndex.load());

    private Optional<String> misfitWith(String signature) {
        return misfitWith(Trough.class, signature);
    }

    private Optional<String> misfitWith(Class<?> actor, String signature) {
        var theirs = new ConstructorsInUse();
        theirs.add(actor.getName(), signature);
        theirs.add("shop.Unknown", "int any");
        var told = Unpooled.buffer();
        theirs.write(told);
        match.onAnnouncement(OTHER, ConstructorsInUse.read(told));
        return match.incompatibility();
    }

    @Test
    void unchangedConstructorsAreCompatible() {
        assertThat(misfitWith("int litres")).isEmpty();
        assertThat(match.hasHeardFrom(List.of(OTHER))).isTrue();
    }

    @Test
    void aMismatchNamesTheConstructorToAdd() {
        assertThat(misfitWith("java.lang.String name"))
                .hasValueSatisfying(text -> assertThat(text).contains("Trough(String name) { this(name, ...); }"));
    }

    @Test
    void aMismatchNamesTheArgumentsThatPeersNeed() {
        assertThat(misfitWith("int litres, java.lang.String name"))
                .hasValueSatisfying(text -> assertThat(text).contains("need", "java.lang.String name", "Trough"));
    }

    @Test
    void aRenamedKeyParameterIsCompatible() {
        assertThat(misfitWith(Stall.class, "java.lang.String farm, int position"))
                .isEmpty();
    }

    @Test
    void aRenamedKeyParameterOfAnotherTypeIsAMismatch() {
        assertThat(misfitWith(Stall.class, "java.lang.String farm, java.lang.String position"))
                .isPresent();
    }

    @Test
    void aRenamedParameterThatIsNotAKeyIsAMismatch() {
        assertThat(misfitWith("int gallons")).isPresent();
    }

    @Test
    void aKeyedClassIsMissingOnlyOnAPeerThatListsItsClassesWithoutIt() {
        var told = Unpooled.buffer();
        match.write(told);
        match.onAnnouncement(OTHER, ConstructorsInUse.read(told));
        assertThat(match.missingOn(OTHER)).isEmpty();

        var older = new ConstructorsInUse();
        older.add("@classes", Trough.class.getName());
        match.onAnnouncement(OTHER, older);
        assertThat(match.missingOn(OTHER)).contains(Stall.class.getName()).doesNotContain(Trough.class.getName());

        match.forget(OTHER);
        match.onAnnouncement(OTHER, new ConstructorsInUse());
        assertThat(match.missingOn(OTHER)).isEmpty();
    }

    @Test
    void aNodeAssumesUnknownStepsUntilItHasJoined() {
        var announcement = Unpooled.buffer();
        match.write(announcement);
        match.onAnnouncement(OTHER, ConstructorsInUse.read(announcement));

        match.setJoining(true);
        assertThat(match.otherReleases(peer -> true)).containsExactly(OtherRelease.UNKNOWN);
        match.setJoining(false);
        assertThat(match.otherReleases(peer -> true)).isEmpty();
    }
}
