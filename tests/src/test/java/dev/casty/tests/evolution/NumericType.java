package dev.casty.tests.evolution;

import java.math.BigDecimal;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A numeric type, which can be widened. */
final class NumericType implements RandomType {
    private enum Width {
        BYTE("byte", "Byte", "(byte) %s"),
        SHORT("short", "Short", "(short) %s"),
        INT("int", "Integer", "%s"),
        LONG("long", "Long", "%sL"),
        FLOAT("float", "Float", "%sf"),
        DOUBLE("double", "Double", "%sd"),
        BIG_INTEGER("java.math.BigInteger", "java.math.BigInteger", "new java.math.BigInteger(\"%s\")"),
        BIG_DECIMAL("java.math.BigDecimal", "java.math.BigDecimal", "new java.math.BigDecimal(\"%s\")");

        private final String type;
        private final String boxed;
        private final String code;

        Width(String type, String boxed, String code) {
            this.type = type;
            this.boxed = boxed;
            this.code = code;
        }

        List<Width> wider() {
            return switch (this) {
                case BYTE -> List.of(SHORT, INT);
                case SHORT -> List.of(INT, LONG);
                case INT -> List.of(LONG, DOUBLE, BIG_INTEGER, BIG_DECIMAL);
                case LONG -> List.of(BIG_INTEGER, BIG_DECIMAL);
                case BIG_INTEGER -> List.of(BIG_DECIMAL);
                case FLOAT -> List.of(DOUBLE);
                case DOUBLE, BIG_DECIMAL -> List.of();
            };
        }
    }

    private Width width;

    NumericType(RandomGenerator random) {
        width = RandomActorSource.oneOf(List.of(Width.values()), random);
    }

    @Override
    public String name() {
        return width.type;
    }

    @Override
    public String boxed() {
        return width.boxed;
    }

    @Override
    public Object random(RandomGenerator random) {
        return switch (width) {
            case BYTE -> (byte) random.nextInt();
            case SHORT -> (short) random.nextInt();
            case INT -> random.nextInt() >> random.nextInt(32);
            case LONG -> random.nextLong() >> random.nextInt(64);
            case FLOAT, DOUBLE -> random.nextInt(1000) / 4f;
            case BIG_INTEGER ->
                BigDecimal.valueOf(random.nextLong())
                        .scaleByPowerOfTen(random.nextInt(9))
                        .toBigInteger();
            case BIG_DECIMAL -> BigDecimal.valueOf(random.nextLong(), random.nextInt(9));
        };
    }

    @Override
    public String code(Object value) {
        return width.code.formatted(value);
    }

    @Override
    public @Nullable Object absent() {
        return width.type.equals(width.boxed) ? null : 0;
    }

    @Override
    public void change(RandomActorSource actor) {
        if (!width.wider().isEmpty()) {
            width = RandomActorSource.oneOf(width.wider(), actor.random());
        }
    }
}
