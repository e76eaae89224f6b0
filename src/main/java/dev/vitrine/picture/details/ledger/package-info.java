/// What became of the records that Vitrine's own clients have sent and read.
package dev.vitrine.picture.details.ledger;
