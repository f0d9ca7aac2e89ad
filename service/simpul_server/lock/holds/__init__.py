"""The steps that lock operations share: granting, changing and ending holds."""
