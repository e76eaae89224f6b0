/// Transactional ids and their transactions, over time.
package dev.vitrine.picture.details.transactions;
