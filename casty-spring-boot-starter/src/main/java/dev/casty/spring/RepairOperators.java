package dev.casty.spring;

import dev.casty.dashboard.Operators;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/** Converts the {@code casty.repair.*} properties to the dashboard's operators. */
final class RepairOperators {
    private RepairOperators() {}

    static Operators of(CastyProperties.Repair repair) {
        var operators = Operators.none();
        if (!repair.enabled()) {
            return operators;
        }
        if (repair.tokens().isEmpty() && repair.users().isEmpty()) {
            throw invalid("Repairs need an operator. Set casty.repair.tokens.NAME or casty.repair.users");
        }
        for (var each : repair.tokens().entrySet()) {
            operators = withToken(operators, each.getKey(), each.getValue());
        }
        for (var user : repair.users()) {
            LiteralValue.rejectPlaceholder("casty.repair.users", user);
            operators = operators.withUser(user);
        }
        return operators;
    }

    private static Operators withToken(Operators operators, String name, String token) {
        var property = "casty.repair.tokens." + name;
        // Spring binds an unresolved placeholder literally, which would make the token guessable.
        if (token.contains("${")) {
            throw invalid(property + " has a placeholder that can't be resolved");
        }
        try {
            return operators.withToken(name, token);
        } catch (IllegalArgumentException e) {
            throw invalid(property + " is invalid: " + e.getMessage());
        }
    }

    /** Never blames a token's own property, because Spring Boot would print its value. */
    private static InvalidConfigurationPropertyValueException invalid(String reason) {
        return new InvalidConfigurationPropertyValueException(ConfigurationCheck.REPAIR, true, reason);
    }
}
