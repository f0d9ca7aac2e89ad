"""The conversion of Redis layout 2, which no later script set reads. The layouts after it need none."""
