package dev.casty.runtime.system;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.failure.ExceptionTypes;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.cell.PathTarget;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Protocol;
import dev.casty.spi.Target;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Serializes actor refs and reply addresses in the journal of a system that is not in a cluster.
 *
 * <p>A named actor is written as its path, which resolves to the actor that has the path when a message is sent. Actors
 * with a generated name, and callers that wait for a reply, don't outlive the process, so they are written with an id.
 * A reply address without a caller is written as {@code false}.
 */
final class LocalAddresses implements Addresses, ExceptionTypes.Source {
    /** The number of parts in an address that a cluster node has written. */
    private static final int PARTS_IN_CLUSTER = 5;
    /** The prefix that a cluster gives to the names of singletons. */
    private static final String SINGLETON = "$";

    private final Environment environment;
    private final WeakIdRegistry<Ask> askers = new WeakIdRegistry<>();
    private final WeakIdRegistry<Cell> unnamedActors = new WeakIdRegistry<>();
    private final @Nullable ClassLoader loaderAtStart = Thread.currentThread().getContextClassLoader();
    private @Nullable TypeIndex types;

    LocalAddresses(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void packActor(Packer out, Target actor) {
        if (actor instanceof Cell cell && !cell.hasLastingPath()) {
            out.packArrayHeader(2);
            out.packString(cell.path());
            out.packLong(unnamedActors.idOf(cell, environment.random()));
        } else {
            if (actor instanceof Cell cell) {
                cell.markReferenced();
            }
            out.packString(isDurable(actor) ? environment.storedPath(actor.path()) : actor.path());
        }
    }

    private static boolean isDurable(Target actor) {
        return actor instanceof Cell cell
                ? cell.actorType().durable()
                : actor instanceof PathTarget byPath && byPath.actorType().durable();
    }

    @Override
    public Target unpackActor(Unpacker in, ActorType<?, ?> type) {
        if (in.nextType() != ValueType.ARRAY) {
            return byPath(withoutScope(in.unpackString()), type);
        }
        int parts = in.unpackArrayHeader();
        if (parts == PARTS_IN_CLUSTER) {
            return byPath(pathInCluster(in), type);
        }
        if (parts != 2) {
            throw new CodecException("expected an actor's path and its number");
        }
        var path = in.unpackString();
        var cell = unnamedActors.get(in.unpackLong());
        return cell != null && cell.actorType().standsFor() == type ? cell : byPath(path, type);
    }

    private Target byPath(String path, ActorType<?, ?> type) {
        return new PathTarget(environment, path, type);
    }

    /** Reads an address that a cluster node has written, and discards everything but the path. */
    private static String pathInCluster(Unpacker in) {
        for (int i = 1; i < PARTS_IN_CLUSTER; i++) {
            in.skip();
        }
        return withoutScope(in.unpackString());
    }

    /**
     * Converts the name of a clustered or replicated actor to a local path. Such names occur in states that were copied
     * from a cluster, along with the states of the actors that they refer to.
     */
    private static String withoutScope(String written) {
        if (written.startsWith("/")) {
            return written;
        }
        var path = written.substring(written.indexOf('/') + 1);
        return "/" + (path.startsWith(SINGLETON) ? path.substring(SINGLETON.length()) : path);
    }

    @Override
    public void packAnyActor(Packer out, ActorRef actor) {
        var ref = GeneratedRef.of(actor);
        out.packArrayHeader(2);
        out.packString(ref.actorType().stableName());
        packActor(out, ref.target());
    }

    @Override
    public ActorRef unpackAnyActor(Unpacker in) {
        if (in.unpackArrayHeader() != 2) {
            throw new CodecException("expected an actor's type and its path");
        }
        var type = types().require(in.unpackString());
        return type.ref(unpackActor(in, type));
    }

    @Override
    public Collection<ActorType<?, ?>> actorTypes() {
        return types().all().values();
    }

    @Override
    public ExceptionTypes exceptionTypes() {
        return types().exceptions();
    }

    /** Returns the application's actor types, which are loaded on first use. */
    synchronized TypeIndex types() {
        if (types == null) {
            types = TypeIndex.load(loaderAtStart);
        }
        return types;
    }

    @Override
    public void packRecipient(Packer out, Recipient<?> recipient, Protocol protocol) {
        var ref = GeneratedRef.behind(recipient);
        if (ref != null) {
            packAnyActor(out, ref);
        } else if (recipient instanceof StoredReplyTo request) {
            request.write(out);
        } else if (recipient instanceof Ask ask) {
            out.packLong(askers.idOf(ask, environment.random()));
        } else {
            out.packBoolean(false);
        }
    }

    private Recipient<?> deadLetterReplyTo() {
        return new DeadLetterReplyTo(environment.eventBus());
    }

    @Override
    public Recipient<?> unpackRecipient(Unpacker in, Protocol protocol) {
        if (in.nextType() == ValueType.MAP) {
            return StoredReplyTo.read(in);
        }
        if (in.nextType() == ValueType.BOOLEAN) {
            in.unpackBoolean();
            return deadLetterReplyTo();
        }
        if (in.nextType() == ValueType.INTEGER) {
            var asker = askers.get(in.unpackLong());
            return asker == null ? deadLetterReplyTo() : asker;
        }
        return GeneratedRef.of(unpackAnyActor(in)).anyRecipient();
    }
}
