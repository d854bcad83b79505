package dev.casty.dashboard;

import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Parses the dashboard's JSON into maps, lists, strings, longs, doubles and booleans. */
final class Responses {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .build();

    private Responses() {}

    static Map<String, Object> object(String body) {
        return JSON.readValue(body, new TypeReference<>() {});
    }
}
