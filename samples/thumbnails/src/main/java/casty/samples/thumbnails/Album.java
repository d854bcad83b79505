package casty.samples.thumbnails;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.stream.EventPosition;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Accepts photos, has each one rendered, and stores the thumbnails. */
// region topic
@Actor(methods = true)
@Durable
@Keyed("album")
@Emits(Album.Event.class)
final class Album {
    sealed interface Event {}

    record Uploaded(String photo) implements Event {}

    record Rendered(String photo) implements Event {}

    record Rejected(String photo, String reason) implements Event {}

    record Status(int pending, long rendered, EventPosition position) {}
    // endregion topic

    private final String name;
    Map<String, Instant> uploadTimes = new HashMap<>();
    Map<String, byte[]> thumbnails = new HashMap<>();
    /** Includes the thumbnails that have been removed since. */
    long rendered;

    Album(String name) {
        this.name = name;
    }

    /** Ignores a name that the album already has, so a client can safely repeat an upload. */
    // region upload
    @On
    void upload(String photo, byte[] image, AlbumContext ctx) {
        if (uploadTimes.putIfAbsent(photo, ctx.clock().instant()) == null) {
            ctx.call(RendererRef.of(ctx, name, photo), new RendererOp.Render(photo, image));
            ctx.emit(new Uploaded(photo));
        }
    }
    // endregion upload

    @OnResult(Renderer.class)
    void rendered(RendererOp.Render call, Result<byte[]> result, AlbumContext ctx) {
        switch (result) {
            case Result.Done<byte[]>(var thumbnail) -> {
                thumbnails.put(call.photo(), thumbnail);
                rendered++;
                ctx.emit(new Rendered(call.photo()));
            }
            case Result.Refused<byte[]> refused -> reject(call.photo(), refused.reason(), ctx);
            case Result.Unknown<byte[]> _ -> reject(call.photo(), "the job was dropped", ctx);
        }
    }

    private void reject(String photo, String reason, AlbumContext ctx) {
        uploadTimes.remove(photo);
        ctx.emit(new Rejected(photo, reason));
    }

    @On
    Status status(AlbumContext ctx) {
        return new Status(uploadTimes.size() - thumbnails.size(), rendered, ctx.position());
    }

    @On
    Optional<byte[]> thumbnail(String photo) {
        return Optional.ofNullable(thumbnails.get(photo));
    }

    /** Keeps the photos that are still pending, because their results will arrive. */
    @On
    void removeOlderThan(Instant limit) {
        for (var photo : List.copyOf(thumbnails.keySet())) {
            if (uploadTimes.getOrDefault(photo, limit).isBefore(limit)) {
                uploadTimes.remove(photo);
                thumbnails.remove(photo);
            }
        }
    }
}
