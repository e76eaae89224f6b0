/// The rules that decide which notes a replica, a broker or a client gets. A [SignRule] returns
/// notes without positions, so all three layouts share it. [SignRules] lists the rules. The placer
/// of `picture.signs` positions the notes.
package dev.vitrine.picture.signs.rules;
