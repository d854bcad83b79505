package dev.casty.tests.editors.edits;

import java.util.Map;

/**
 * The sources of a workspace after a developer has saved an edit.
 *
 * @param files the source texts by their paths in the workspace
 * @param parses false if a file ends in the middle of its class
 */
public record Save(String description, Map<String, String> files, boolean parses) {}
