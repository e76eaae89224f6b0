package dev.vitrine.ui.model;

import java.util.List;

/// A folded part of the details: some sentences, and tables below them.
public record DetailPart(List<String> sentences, List<Inspection.Table> tables) {}
