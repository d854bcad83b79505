package dev.casty.inspect;

import java.util.List;

/**
 * One page of effects, with totals over all effects that match the filter.
 *
 * @param effects the effects on this page
 * @param next the cursor for the next page; empty if this page is the last
 * @param pending the number of matching effects that are pending and not failing
 * @param failing the number of matching effects that are failing
 * @param deadLetters the number of matching dead letters
 * @param groups the matching effects by status, kind, actor class and message class, oldest first; at most 100
 * @param gaps the reasons why effects may be missing or outdated, such as an unreachable node; usually empty
 * @since 0.1.0
 */
public record EffectPage(
        List<EffectReport> effects,
        String next,
        long pending,
        long failing,
        long deadLetters,
        List<Group> groups,
        List<String> gaps) {
    public EffectPage {
        effects = List.copyOf(effects);
        groups = List.copyOf(groups);
        gaps = List.copyOf(gaps);
    }

    /** Returns the number of matching effects on all pages. */
    public long found() {
        return pending + failing + deadLetters;
    }

    /**
     * Effects with the same status, kind, actor class and message class, which usually have the same cause.
     *
     * @param oldest the oldest effect of the group
     * @param count the number of effects
     */
    public record Group(EffectReport oldest, long count) {
        /** Returns the filter that matches all effects with this status, kind, actor class and message class. */
        public EffectFilter filter() {
            return EffectFilter.all()
                    .withStatus(oldest.status())
                    .ofKind(oldest.kind())
                    .ofActorType(oldest.actorType())
                    .withMessage(oldest.message());
        }
    }
}
