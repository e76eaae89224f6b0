/// What is true and worth saying about a replica, a broker or a client. A [SignRule] returns notes
/// without pixels, so the grid, the cards and the topics share it. [SignRules] lists the rules. The
/// placer of `picture.signs` finds the places.
package dev.vitrine.picture.signs.rules;
