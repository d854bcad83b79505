package dev.casty.runtime.durable.schedule;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.schedule.ScheduleStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * The reply of a schedule's actor.
 *
 * @param until the time up to which nothing will run
 */
record ScheduleReport(ScheduleStatus status, Instant until) {
    private static final int PARTS = 7;

    static final Codec<ScheduleReport> CODEC = new Codec<>() {
        @Override
        public void write(Packer out, ScheduleReport report) {
            var status = report.status;
            out.packArrayHeader(PARTS);
            out.packString(status.name());
            ScheduleProgress.writeCron(out, status.cron());
            ScheduleProgress.writeTime(out, status.last().orElse(null));
            ScheduleProgress.writeTime(out, status.next().orElse(null));
            out.packBoolean(status.running());
            out.packLong(report.until.toEpochMilli());
        }

        @Override
        public ScheduleReport read(Unpacker in) {
            int parts = in.unpackArrayHeader();
            var status = new ScheduleStatus(
                    in.unpackString(),
                    ScheduleProgress.readCron(in),
                    Optional.ofNullable(ScheduleProgress.readTime(in)),
                    Optional.ofNullable(ScheduleProgress.readTime(in)),
                    in.unpackBoolean());
            var report = new ScheduleReport(status, Instant.ofEpochMilli(in.unpackLong()));
            for (int left = parts - PARTS; left > 0; left--) {
                in.skip(); // from a later release
            }
            return report;
        }
    };

    /** Returns the scheduled time of the oldest run that has no result, whether or not it has started. */
    Optional<Instant> oldestOpen() {
        return status.running() ? status.last() : status.next();
    }
}
