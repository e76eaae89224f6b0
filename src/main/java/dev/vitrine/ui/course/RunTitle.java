package dev.vitrine.ui.course;

import dev.vitrine.ui.model.PortOffer;

import java.util.function.Supplier;

/// The part of the window that shows the title and the ports of the current run.
public interface RunTitle {
    /// @param where gives the title outside lessons; empty in free play
    void breadcrumb(Supplier<String> where);

    void breadcrumbOfLesson(String title);

    /// Offers other ports for the brokers.
    void ports(PortOffer offer);
}
