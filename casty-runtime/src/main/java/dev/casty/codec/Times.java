package dev.casty.codec;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/**
 * Serializes {@code java.time} values as integers, such as the epoch day, the nanosecond of day, or seconds and
 * nanoseconds. The encoding is exact over each type's whole range. A value of several components is stored as an
 * array, whose header {@link Codecs} writes and reads.
 */
final class Times {
    private static final int MAX_NANOS = 999_999_999;

    private Times() {}

    static void write(Packer out, Duration value) {
        out.packLong(value.getSeconds());
        out.packInt(value.getNano());
    }

    static Duration readDuration(Unpacker in) {
        return Duration.ofSeconds(in.unpackLong(), readNanos(in));
    }

    static void write(Packer out, Instant value) {
        out.packLong(value.getEpochSecond());
        out.packInt(value.getNano());
    }

    static Instant readInstant(Unpacker in) {
        return Instant.ofEpochSecond(in.unpackLong(), readNanos(in));
    }

    private static int readNanos(Unpacker in) {
        int nanos = in.unpackInt();
        if (nanos < 0 || nanos > MAX_NANOS) {
            throw in.failure("expected 0 to " + MAX_NANOS + " ns of a second, found " + nanos);
        }
        return nanos;
    }

    static void write(Packer out, LocalDate value) {
        out.packLong(value.toEpochDay());
    }

    static LocalDate readLocalDate(Unpacker in) {
        return LocalDate.ofEpochDay(in.unpackLong());
    }

    static void write(Packer out, LocalTime value) {
        out.packLong(value.toNanoOfDay());
    }

    static LocalTime readLocalTime(Unpacker in) {
        return LocalTime.ofNanoOfDay(in.unpackLong());
    }

    static void write(Packer out, LocalDateTime value) {
        write(out, value.toLocalDate());
        write(out, value.toLocalTime());
    }

    static LocalDateTime readLocalDateTime(Unpacker in) {
        return LocalDateTime.of(readLocalDate(in), readLocalTime(in));
    }

    static void write(Packer out, OffsetTime value) {
        write(out, value.toLocalTime());
        write(out, value.getOffset());
    }

    static OffsetTime readOffsetTime(Unpacker in) {
        return OffsetTime.of(readLocalTime(in), readZoneOffset(in));
    }

    static void write(Packer out, OffsetDateTime value) {
        write(out, value.toLocalDateTime());
        write(out, value.getOffset());
    }

    static OffsetDateTime readOffsetDateTime(Unpacker in) {
        return OffsetDateTime.of(readLocalDateTime(in), readZoneOffset(in));
    }

    /** Includes the offset, which disambiguates the repeated hour when clocks are set back. */
    static void write(Packer out, ZonedDateTime value) {
        write(out, value.toLocalDateTime());
        write(out, value.getOffset());
        writeZone(out, value.getZone());
    }

    /**
     * If the zone's rules have changed since the value was written, preserves the instant and adjusts the local time.
     */
    static ZonedDateTime readZonedDateTime(Unpacker in) {
        return ZonedDateTime.ofInstant(readLocalDateTime(in), readZoneOffset(in), readZone(in));
    }

    static void writeZone(Packer out, ZoneId value) {
        out.packString(value.getId());
    }

    static ZoneId readZone(Unpacker in) {
        return ZoneId.of(in.unpackString());
    }

    static void write(Packer out, ZoneOffset value) {
        out.packInt(value.getTotalSeconds());
    }

    static ZoneOffset readZoneOffset(Unpacker in) {
        return ZoneOffset.ofTotalSeconds(in.unpackInt());
    }

    static void write(Packer out, MonthDay value) {
        out.packInt(value.getMonthValue());
        out.packInt(value.getDayOfMonth());
    }

    static MonthDay readMonthDay(Unpacker in) {
        return MonthDay.of(in.unpackInt(), in.unpackInt());
    }

    static void write(Packer out, YearMonth value) {
        out.packInt(value.getYear());
        out.packInt(value.getMonthValue());
    }

    static YearMonth readYearMonth(Unpacker in) {
        return YearMonth.of(in.unpackInt(), in.unpackInt());
    }

    static void write(Packer out, Period value) {
        out.packInt(value.getYears());
        out.packInt(value.getMonths());
        out.packInt(value.getDays());
    }

    static Period readPeriod(Unpacker in) {
        return Period.of(in.unpackInt(), in.unpackInt(), in.unpackInt());
    }
}
