package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.finding.Advice;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Causes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The offer for the button that carries out the advice of the sentence below the stage.
///
/// @param offer its text also names the subject
public record Remedy(Offer offer) {
    /// The first possible remedy for the finding that the sentence reports, or for a broker that it
    /// names as having got a replica or being in sync again. Other findings are ignored.
    public static Optional<Remedy> of(Headline said, Findings all, Offers offers) {
        Finding finding = said.finding();
        Stream<Finding> gains =
                finding != null && finding.trouble() != null
                        ? Stream.empty()
                        : all.all().stream()
                                .filter(each ->
                                        each.kind() == Finding.Kind.NOT_LEADING
                                                && said.reportsReplicaGainOf(each.about()));
        return Stream.concat(Stream.ofNullable(finding), gains)
                .flatMap(each ->
                        each.hints().advice().stream().flatMap(advice -> of(advice, each, offers)))
                .filter(each -> each.offer.isPossible())
                .findFirst();
    }

    private static Stream<Remedy> of(Advice advice, Finding finding, Offers offers) {
        Trouble trouble = finding.trouble();
        Cause cause = trouble == null ? null : trouble.cause();
        List<Subject> about = cause == null ? finding.subjects() : cause.subjects();
        return switch (advice) {
            case REPAIR ->
                    (cause != null
                                    ? Stream.of(cause)
                                    : Causes.inEffect(offers.now())
                                            .filter(each -> each.sinceMs() == finding.sinceMs()))
                            .map(each -> repair(each, offers));
            case RESTART_CLIENT, RESTART_PRODUCER ->
                    each(about, Offer.RESTART, english("Restart %s"), offers);
            case RESUME_CLIENT -> each(about, Offer.RESUME, english("Resume %s"), offers);
            case FASTER_CONSUMER ->
                    cause == null
                            ? Stream.empty()
                            : each(about, "faster", english("Make %s faster"), offers);
            case COMMIT_TRANSACTION -> each(about, "commit", english("Let %s commit"), offers);
            case LEAD_AGAIN -> each(about, "lead-again", english("Let %s lead"), offers);
            case READ_FROM_START ->
                    each(about, "from-start", english("Let %s read from the start"), offers);
            default -> Stream.empty();
        };
    }

    private static Remedy repair(Cause cause, Offers offers) {
        return new Remedy(
                offers.checked(
                        Offer.of(
                                "repair",
                                say(cause.phrases().repair()),
                                new Offer.Faults(cause.repairs()))));
    }

    private static Stream<Remedy> each(
            List<Subject> things, String id, String template, Offers offers) {
        return things.stream()
                .flatMap(thing ->
                        offers.find(thing, id).stream()
                                .map(offer ->
                                        new Remedy(
                                                new Offer(
                                                        offer.id(),
                                                        say(template, offers.nameOf(thing)),
                                                        offer.refusal(),
                                                        offer.note(),
                                                        offer.effect()))));
    }
}
