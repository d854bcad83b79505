package dev.casty.journal.tool.location;

import dev.casty.journal.Entry;
import dev.casty.runtime.storage.journal.StateForm;
import java.util.List;

/** The default state format: entries are stored as the actor wrote them, under its path. */
public enum PlainForm implements StateForm {
    INSTANCE;

    @Override
    public boolean covers(String key) {
        return true;
    }

    @Override
    public String path(String key) {
        return key;
    }

    @Override
    public List<Entry> read(String key, List<Entry> journaled) {
        return journaled;
    }

    @Override
    public Entry next(String key, List<Entry> journaled, Entry entry) {
        return entry;
    }

    @Override
    public String advice(String key) {
        return "";
    }
}
