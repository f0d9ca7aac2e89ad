"""Creates the outbox table."""

from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True

    operations = (
        migrations.CreateModel(
            name="OutboxTask",
            fields=[
                ("id", models.CharField(max_length=128, primary_key=True, serialize=False)),
                ("backend", models.CharField(max_length=100)),
                ("queue", models.CharField(max_length=100)),
                ("job", models.TextField()),
                ("enqueued_at", models.FloatField()),
                ("check_at", models.FloatField(db_index=True)),
            ],
        ),
    )
