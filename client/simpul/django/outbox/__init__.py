"""The app `simpul.django.outbox`: tasks that commit or roll back with the transaction that enqueues them."""
